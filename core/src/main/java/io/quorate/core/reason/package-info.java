/** The reasons that Quorate publishes. */
package io.quorate.core.reason;
