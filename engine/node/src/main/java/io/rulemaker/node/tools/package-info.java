/** The tools that agents call, such as {@code crm_attribute}, served by the running node. */
package io.rulemaker.node.tools;
