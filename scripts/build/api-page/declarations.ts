// Reads declarations with their comments. It only parses the files, so it needs no build and no type check.
import { readFileSync } from 'node:fs'
import ts from 'typescript'

export interface Declaration {
  name: string
  comment: string
  /** The source, without its comment, its modifiers and the body of a function. */
  code: string
  isMethod: boolean
  /** The types whose members it also has. */
  bases: string[]
  /** The public ones. */
  members: Declaration[]
}

/**
 * Returns the exported declarations of a file. Of the overloads of a function, it returns only the last documented
 * one, which is the most general.
 */
export function declarationsIn(path: string): Declaration[] {
  const text = readFileSync(path, 'utf8').replaceAll('\r\n', '\n')
  const { statements } = ts.createSourceFile(path, text, ts.ScriptTarget.Latest, true)
  const exported = statements
    .filter(
      (node) =>
        ts.isInterfaceDeclaration(node) ||
        ts.isClassDeclaration(node) ||
        ts.isTypeAliasDeclaration(node) ||
        ts.isFunctionDeclaration(node),
    )
    .filter((node) => (ts.getCombinedModifierFlags(node) & ts.ModifierFlags.Export) !== 0)
    .filter((node) => !ts.isFunctionDeclaration(node) || commentOf(node) !== '')
    .map(describe)
  return [...new Map(exported.map((declaration) => [declaration.name, declaration])).values()]
}

function describe(node: ts.NamedDeclaration): Declaration {
  const parts = partsOf(node)
  return {
    name: node.name?.getText() ?? '',
    comment: commentOf(node),
    code: codeOf(node),
    isMethod: ts.isMethodSignature(node) || ts.isMethodDeclaration(node),
    bases: parts.filter((part) => !hasMembers(part)).map((part) => part.getText()),
    members: parts
      .filter(hasMembers)
      .flatMap(({ members }) => [...members])
      // This leaves out constructors, `#private` members and symbols.
      .filter(({ name }) => name !== undefined && ts.isIdentifier(name))
      .map(describe),
  }
}

/** Returns the nodes from which a declaration gets its members. */
function partsOf(node: ts.Node): readonly ts.Node[] {
  if (ts.isInterfaceDeclaration(node) || ts.isClassDeclaration(node))
    return [...(node.heritageClauses?.[0]?.types ?? []), node]
  const type =
    ts.isTypeAliasDeclaration(node) || ts.isPropertySignature(node) ? node.type : undefined
  if (type === undefined) return []
  if (ts.isIntersectionTypeNode(type)) return type.types
  return ts.isTypeLiteralNode(type) ? [type] : []
}

function hasMembers(node: ts.Node) {
  return (
    ts.isInterfaceDeclaration(node) || ts.isClassDeclaration(node) || ts.isTypeLiteralNode(node)
  )
}

/** Returns the text of a comment and its errors. Examples and links are for editors, because the guides have their own. */
function commentOf(node: ts.Node) {
  const last = ts.getJSDocCommentsAndTags(node).findLast(ts.isJSDoc)
  const text = ts.getTextOfJSDocComment(last?.comment) ?? ''
  const errors = (last?.tags ?? [])
    .filter(ts.isJSDocThrowsTag)
    .map(({ comment }) => ts.getTextOfJSDocComment(comment)?.replaceAll(/\s+/g, ' ') ?? '')
    .map((error) => error.replace(/^The /, 'the '))
  if (errors.length === 0) return text
  if (errors.length === 1) return `${text} Rejects with ${errors[0]}`
  return `${text}\n\nRejects with:\n\n${errors.map((error) => `- ${error}`).join('\n')}`
}

function codeOf(node: ts.NamedDeclaration) {
  if (ts.isGetAccessor(node)) return `${node.name.getText()}: ${node.type?.getText()}`
  const file = node.getSourceFile()
  const body =
    ts.isMethodDeclaration(node) || ts.isFunctionDeclaration(node) ? node.body : undefined
  const { character } = file.getLineAndCharacterOfPosition(node.getStart())
  const code = file.text
    .slice(node.name?.getStart(), body?.pos ?? node.end)
    .replaceAll(`\n${' '.repeat(character)}`, '\n')
    // The question mark of an optional field says enough.
    .replaceAll(/(\?: .*) \| undefined(?= }|$)/gm, '$1')
  return ts.isTypeAliasDeclaration(node) ? `type ${code}` : code
}
