import { h } from 'hastscript'
import type { Result } from '#lib/result'
import type { Rendered } from './render.ts'

/** Renders a text that can't be refused. One that is over the current limits is shown as preformatted plain text. */
export function renderOrPreformat(markdown: string, render: (markdown: string) => Result<Rendered>): Rendered {
  const rendered = render(markdown)
  return { markdown, tree: rendered.ok ? rendered.value.tree : h(null, h('pre', markdown)) }
}
