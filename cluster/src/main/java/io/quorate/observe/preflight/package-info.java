/** Checks whether the next pod of a group could start, before the current one is stopped for a move. */
package io.quorate.observe.preflight;
