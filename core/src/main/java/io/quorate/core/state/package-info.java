/** What was seen of a group, its nodes and its pods; made by package {@code observe}. */
package io.quorate.core.state;
