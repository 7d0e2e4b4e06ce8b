/** Nodes that KWOK simulates. They renew Leases and report pod status, but run no containers. */
package io.quorate.e2e.kwok;
