/** Who may run a group, as the nodes decide it among themselves: by votes that run out. */
package io.quorate.core.voting;
