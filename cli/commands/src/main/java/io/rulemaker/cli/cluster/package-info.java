/** The commands that create a cluster and add this host to it, or remove it again. */
package io.rulemaker.cli.cluster;
