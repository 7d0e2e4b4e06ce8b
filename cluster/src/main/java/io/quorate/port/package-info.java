/**
 * The interfaces through which the operator reads and writes Kubernetes objects. Package {@code client} implements them
 * with live requests, package {@code cache} adds caching for the reconciliation of groups, and the simulation substitutes
 * an in-memory API server.
 */
package io.quorate.port;
