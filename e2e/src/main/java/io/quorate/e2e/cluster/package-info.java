/** Runs a real control plane and the operator as local processes, and reads their state, audit log and metrics. */
package io.quorate.e2e.cluster;
