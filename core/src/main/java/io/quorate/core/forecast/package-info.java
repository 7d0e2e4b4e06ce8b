/**
 * Predicts what the loss or the drain of nodes would do to many groups. Each group is judged by the planner's own rules. This package
 * adds only what happens between groups that move at the same time.
 */
package io.quorate.core.forecast;
