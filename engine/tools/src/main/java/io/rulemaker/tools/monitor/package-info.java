/** {@code crm_mon}, which displays the cluster status. */
package io.rulemaker.tools.monitor;
