/**
 * Interprets the agents' reports. {@link GroupReports} says what the latest reports show about a group, and {@link GroupVotes} adds what
 * must be remembered from earlier ones. Times are passed in, and come from the operator's monotonic clock.
 */
package io.quorate.core.agents;
