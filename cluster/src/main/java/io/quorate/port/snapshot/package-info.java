/** A read-only copy of the cluster in memory, from which all groups can be read with one list request for each kind. */
package io.quorate.port.snapshot;
