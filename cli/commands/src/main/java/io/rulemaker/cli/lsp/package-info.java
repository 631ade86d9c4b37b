/** The language server for policies, which presents the checker and the vocabulary to editors. */
package io.rulemaker.cli.lsp;
