/** What is written down: the records of groups and nodes, and what their words mean. */
package io.quorate.core.record;
