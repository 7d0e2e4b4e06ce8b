/** Access to the node's operating system: the boot clock, crash-safe files and free disk space. This package uses no library. */
package io.quorate.agent.host;
