/** Finds the file systems that a pod can write, from the mount tables in {@code /proc}, and flushes and closes them. */
package io.quorate.agent.volumes;
