import { posix } from 'node:path'
import { listManualFiles, readManualFile } from './files.ts'
import { type HelpPage, renderHelpPage } from './render.ts'

/** The page for a file of docs/, named without `.md`, or for one of its folders. */
export function getHelpPage(name: string): HelpPage | null {
  const text = readManualFile(`${name}.md`)?.toString() ?? indexOfFolder(name)

  return text === null ? null : renderHelpPage(text, posix.dirname(name))
}

/** Markdown that lists a folder's pages by their titles. */
function indexOfFolder(folder: string): string | null {
  const files = listManualFiles().filter((file) => file.startsWith(`${folder}/`) && file.endsWith('.md'))
  if (files.length === 0) return null

  const titleOf = (file: string) => /^# (.+)/.exec(String(readManualFile(file)))?.[1] ?? file
  const title = folder.charAt(0).toUpperCase() + folder.slice(1)

  return [`# ${title}`, ...files.map((file) => `- [${titleOf(file)}](${file})`)].join('\n')
}
