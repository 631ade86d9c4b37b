/** Creates the actions that bring resources to their assigned nodes (chapter 06, 05 §6 and §9). */
package io.rulemaker.scheduler.act;
