/** The benchmarks behind {@code e2e/bench}, which produce the figures in docs/performance.md. */
package io.quorate.e2e.bench;
