/**
 * Detects node failures from the renewals of node Leases, measured on the operator's monotonic clock.
 */
package io.quorate.observe.heartbeat;
