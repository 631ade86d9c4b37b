/** File and thread utilities that the node service and the commands share. */
package io.rulemaker.common;
