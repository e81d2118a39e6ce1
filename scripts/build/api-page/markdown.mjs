// Lays out the declarations of the outline as Markdown.
import { introduction, omitted, sections, variables } from './outline.mjs'

/** @import { Declaration } from './declarations.mjs' */

const entries = new Set(Object.values(sections).flat())

/** @param {Declaration[]} declarations */
export function markdownOf(declarations) {
  const contents = Object.keys(sections).map((title) => `- [${title}](${anchorOf(title)})`)
  const body = Object.entries(sections).flatMap(([title, names]) => [
    `## ${title}`,
    ...names.flatMap((name) => entryBlocks(name, declarations)),
  ])
  return `${[introduction, contents.join('\n'), ...body].filter(Boolean).join('\n\n')}\n`
}

/**
 * @param {string} entry
 * @param {Declaration[]} declarations
 */
function entryBlocks(entry, declarations) {
  const [name = '', method] = entry.split('.')
  const declaration = find(declarations, name)
  if (method !== undefined)
    return codeBlocks(find(declaration.members, method), `${variables[name] ?? name}.`)
  return declaration.members.length === 0 ? codeBlocks(declaration) : objectBlocks(declaration)
}

/**
 * @param {Declaration[]} declarations
 * @param {string} name
 */
function find(declarations, name) {
  const found = declarations.find((declaration) => declaration.name === name)
  if (found === undefined) throw new Error(`outline.mjs names '${name}', but its sources lack it`)
  return found
}

/**
 * Shows a function, a method or a type alias as its code.
 *
 * @param {Declaration} declaration
 */
function codeBlocks({ name, code, comment }, prefix = '') {
  const fenced = ['```ts', prefix + code, '```'].join('\n')
  return [`### ${prefix}${name}`, fenced, prose(comment), typeLinks(code, name)]
}

/**
 * Shows an object type as the list of its members.
 *
 * @param {Declaration} declaration
 */
function objectBlocks({ name, comment, bases, members }) {
  const shown = members.filter((member) => !omitted.includes(`${name}.${member.name}`))
  const methods = shown.filter(({ isMethod }) => isMethod && name in variables)
  const listed = shown.filter((member) => !methods.includes(member))
  return [
    `### ${name}`,
    prose(comment),
    bases.length === 0 ? '' : `It extends ${bases.map(link).join(' and ')}.`,
    listed.flatMap(listLines).join('\n'),
    typeLinks(listed.map(({ code }) => code).join(), name),
    ...methods.flatMap((method) => codeBlocks(method, `${variables[name]}.`)),
  ]
}

/**
 * @param {Declaration} member
 * @returns {string[]}
 */
function listLines({ code, comment, members }) {
  const nested = members.filter((member) => member.comment !== '').flatMap(listLines)
  const text = comment === '' ? '' : ` — ${prose(comment).replaceAll('\n', ' ')}`
  return [`- \`${oneLine(code)}\`${text}`, ...nested.map((line) => `  ${line}`)]
}

/** @param {string} code */
function oneLine(code) {
  return code
    .replaceAll(/\s*\/\*\*.*?\*\//gs, '')
    .replaceAll(/(?<=[\w>\]])\n\s*(?=\w)/g, '; ')
    .replaceAll(/\s+/g, ' ')
    .replace(': | ', ': ')
}

/**
 * Marks the error codes and the string literals of a comment as code.
 *
 * @param {string} comment
 */
function prose(comment) {
  return comment.replaceAll(/`[^`]*`|GOETHE_[A-Z_]+|(?<![\w`])'[^'\n]*'(?!\w)/g, (word) =>
    word.startsWith('`') ? word : `\`${word}\``,
  )
}

/**
 * Links the types in a piece of code, because Markdown has no links inside code.
 *
 * @param {string} code
 * @param {string} ownName
 */
function typeLinks(code, ownName) {
  const words = [...new Set(oneLine(code).match(/\w+/g))]
  const types = words.filter((word) => entries.has(word) && word !== ownName)
  return types.length === 0 ? '' : `See ${types.map(link).join(', ')}.`
}

/** @param {string} type */
function link(type) {
  return entries.has(type) ? `[${type}](${anchorOf(type)})` : `\`${type}\``
}

/** @param {string} heading */
function anchorOf(heading) {
  return `#${heading.toLowerCase().replaceAll(' ', '-')}`
}
