/** The console output of the demos and benchmarks: a timeline, checks, and a table of groups. */
package io.quorate.e2e.narrate;
