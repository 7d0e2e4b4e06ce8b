/** Child processes, commands, free ports and temporary directories, with cleanup when the JVM exits. */
package io.quorate.e2e.process;
