import { type ComponentProps, createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, it } from 'vitest'
import { NotesWorkspace } from '#components/notes/notes-editor.tsx'

it('shows a note-taker their unsaved text after an organizer has published the notes', () => {
  const shown = (resumed: { markdown: string } | null) => {
    const props = { loaded: { notes: { status: 'published' }, mayPublish: false }, history: { resumed } }
    return renderToStaticMarkup(
      createElement(NotesWorkspace, props as unknown as ComponentProps<typeof NotesWorkspace>),
    )
  }
  expect(shown({ markdown: 'My write-up' })).toMatch(/<textarea[^>]* readOnly[^>]*>My write-up<\/textarea>/)
  expect(shown(null)).not.toContain('<textarea')
})
