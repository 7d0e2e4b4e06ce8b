/** The entry point of {@code e2e/demo} and {@code e2e/bench}, and the two demo scenarios. */
package io.quorate.e2e.demo;
