/** What the user has declared. */
package io.quorate.core.spec;
