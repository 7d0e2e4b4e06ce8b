/**
 * Applies the steps of a plan, and starts and monitors fencing attempts. This package decides nothing. A change to a
 * record or a pod is conditional on the version that the plan was computed from, so a step from an outdated plan fails
 * with a conflict.
 */
package io.quorate.act;
