/** The soak test, which injects a seeded random sequence of faults into a cluster and checks safety and recovery. */
package io.quorate.e2e.soak;
