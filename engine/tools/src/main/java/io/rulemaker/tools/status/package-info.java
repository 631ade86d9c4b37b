/**
 * The cluster status in the text and XML formats of Pacemaker 2.1, which several tools print. The
 * native commands use the newer formats of {@link io.rulemaker.analysis.report}.
 */
package io.rulemaker.tools.status;
