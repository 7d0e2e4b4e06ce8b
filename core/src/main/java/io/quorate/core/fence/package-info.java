/** How one node is fenced: tied to no group. */
package io.quorate.core.fence;
