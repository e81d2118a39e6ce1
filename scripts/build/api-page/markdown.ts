// Lays out the declarations of the outline as Markdown.
import { introduction, omitted, sections, variables } from './outline.ts'
import type { Declaration } from './declarations.ts'

const entries = new Set(Object.values(sections).flat())

export function markdownOf(declarations: Declaration[]) {
  const contents = Object.keys(sections).map((title) => `- [${title}](${anchorOf(title)})`)
  const body = Object.entries(sections).flatMap(([title, names]) => [
    `## ${title}`,
    ...names.flatMap((name) => entryBlocks(name, declarations)),
  ])
  return `${[introduction, contents.join('\n'), ...body].filter(Boolean).join('\n\n')}\n`
}

function entryBlocks(entry: string, declarations: Declaration[]) {
  const [name = '', method] = entry.split('.')
  const declaration = find(declarations, name)
  if (method !== undefined)
    return codeBlocks(find(declaration.members, method), `${variables[name] ?? name}.`)
  return declaration.members.length === 0 ? codeBlocks(declaration) : objectBlocks(declaration)
}

function find(declarations: Declaration[], name: string) {
  const found = declarations.find((declaration) => declaration.name === name)
  if (found === undefined) throw new Error(`outline.ts names '${name}', but its sources lack it`)
  return found
}

/** Shows a function, a method or a type alias as its code. */
function codeBlocks({ name, code, comment }: Declaration, prefix = '') {
  const fenced = ['```ts', prefix + code, '```'].join('\n')
  return [`### ${prefix}${name}`, fenced, prose(comment), typeLinks(code, name)]
}

/** Shows an object type as the list of its members. */
function objectBlocks({ name, comment, bases, members }: Declaration) {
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

function listLines({ code, comment, members }: Declaration): string[] {
  const nested = members.filter((member) => member.comment !== '').flatMap(listLines)
  const text = comment === '' ? '' : ` — ${prose(comment).replaceAll('\n', ' ')}`
  return [`- \`${oneLine(code)}\`${text}`, ...nested.map((line) => `  ${line}`)]
}

function oneLine(code: string) {
  return code
    .replaceAll(/\s*\/\*\*.*?\*\//gs, '')
    .replaceAll(/(?<=[\w>\]])\n\s*(?=\w)/g, '; ')
    .replaceAll(/\s+/g, ' ')
    .replace(': | ', ': ')
}

/** Marks the error codes and the string literals of a comment as code. */
function prose(comment: string) {
  return comment.replaceAll(/`[^`]*`|GOETHE_[A-Z_]+|(?<![\w`])'[^'\n]*'(?!\w)/g, (word) =>
    word.startsWith('`') ? word : `\`${word}\``,
  )
}

/** Links the types in a piece of code, because Markdown has no links inside code. */
function typeLinks(code: string, ownName: string) {
  const words = [...new Set(oneLine(code).match(/\w+/g))]
  const types = words.filter((word) => entries.has(word) && word !== ownName)
  return types.length === 0 ? '' : `See ${types.map(link).join(', ')}.`
}

function link(type: string) {
  return entries.has(type) ? `[${type}](${anchorOf(type)})` : `\`${type}\``
}

function anchorOf(heading: string) {
  return `#${heading.toLowerCase().replaceAll(' ', '-')}`
}
