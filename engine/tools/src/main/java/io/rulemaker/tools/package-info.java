/**
 * Replacements for the low-level tools of Pacemaker and Corosync, such as {@code cibadmin}. Start
 * with {@link io.rulemaker.tools.Tools}.
 */
package io.rulemaker.tools;
