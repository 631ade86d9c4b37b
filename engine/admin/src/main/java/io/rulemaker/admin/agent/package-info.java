/** The agents that are installed on this machine, and the checks based on their metadata. */
package io.rulemaker.admin.agent;
