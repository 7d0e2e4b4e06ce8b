/** What is done: one file a rule, asked in the order of {@link io.quorate.core.Planner}. */
package io.quorate.core.rules;
