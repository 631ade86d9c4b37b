/**
 * A disposable cluster of ordinary node services on loopback. Its configuration, policy, agents and
 * power switch are the resource files of this package.
 */
package io.rulemaker.cli.demo;
