/** The entry point of the image and the archive, and the training runs for their AOT caches. */
package io.quorate.dist;
