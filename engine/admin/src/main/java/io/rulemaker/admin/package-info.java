/**
 * The admin API: every operation that operators and their tools can perform on a cluster. Start
 * with {@link io.rulemaker.admin.Admin}.
 */
package io.rulemaker.admin;
