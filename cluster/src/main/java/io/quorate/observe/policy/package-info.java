/**
 * Parses a ResourceGroup's spec into the planner's configuration: durations, calendar windows and CEL expressions.
 */
package io.quorate.observe.policy;
