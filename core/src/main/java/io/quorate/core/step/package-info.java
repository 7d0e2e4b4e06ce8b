/** The words that a rule answers in: the next steps, or why there are none. */
package io.quorate.core.step;
