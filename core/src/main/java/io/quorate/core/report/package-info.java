/** What is told about a group: its conditions, what it waits for, and when to look again. */
package io.quorate.core.report;
