/** Who may run the group now, who comes next, and whether they have quorum. */
package io.quorate.core.owners;
