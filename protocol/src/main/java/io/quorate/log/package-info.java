/**
 * The log setup that the operator and the agent share. Both log through SLF4J to java.util.logging, so the agent needs no logging
 * framework in its small heap. Records carry no context besides their message: a message about an object must name that object.
 */
package io.quorate.log;
