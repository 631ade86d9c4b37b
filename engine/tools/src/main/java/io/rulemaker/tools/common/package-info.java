/** What all tools share: the calling process, the cluster, the output formats and exit codes. */
package io.rulemaker.tools.common;
