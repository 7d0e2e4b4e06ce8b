/**
 * Reads Kubernetes objects and converts them into the immutable state that the planner takes as input. {@link
 * io.quorate.observe.Observer} is the entry point for a group.
 */
package io.quorate.observe;
