/**
 * TLS for the operator's HTTPS endpoints, the admission webhook and the agents' long poll. The operator runs its own
 * CA, so that failover does not depend on cert-manager.
 */
package io.quorate.serving;
