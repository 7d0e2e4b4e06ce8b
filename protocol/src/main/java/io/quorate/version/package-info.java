/** The version of Quorate, shared by all of its programs. */
package io.quorate.version;
