/** Thread pools that keep working while the host cannot create threads, and thread priorities. */
package io.rulemaker.common.thread;
