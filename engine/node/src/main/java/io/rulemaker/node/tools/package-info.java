/**
 * Runs the low-level tools, such as {@code crm_attribute}, inside the node service, so that a call
 * does not start a JVM. The resource {@code tool-client} is the program that callers run.
 */
package io.rulemaker.node.tools;
