/** What a user can do for a group. The status holds the result, and the command line and the page show it. */
package io.quorate.core.advice;
