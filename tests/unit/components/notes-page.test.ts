import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { describe, expect, it } from 'vitest'
import { NotesNotStarted } from '#components/notes/notes-not-started.tsx'
import { OpenBoardNotice } from '#components/notes/open-board.tsx'
import { UnsavedNotes } from '#components/notes/review/unsaved-notes.tsx'

it('shows a note-taker their unsaved text after an organizer has published the notes', () => {
  const shown = (resumed: { markdown: string } | null) =>
    renderToStaticMarkup(
      createElement(UnsavedNotes, {
        who: 'nora',
        eventId: 'may',
        mayEdit: false,
        saved: {},
        autosaved: resumed?.markdown,
      }),
    )
  expect(shown({ markdown: 'My write-up' })).toMatch(/<textarea[^>]* readOnly[^>]*>My write-up<\/textarea>/)
  expect(shown(null)).not.toContain('<textarea')
})

describe('while the board is open', () => {
  const notYet = 'The board is still open. Close it to get a draft of the notes.'
  const extras = { photos: [], recordingUrl: null, slidesUrl: null, came: null }
  const draft = { visibility: 'draft', markdown: '', revision: 2, extras }

  function shown(change: object, isOver = true): string {
    const event = { id: 'may', slug: 'may' }
    const loaded = {
      event,
      board: 'running',
      notes: null,
      missing: [],
      hiddenWords: [],
      came: null,
      mayPublish: true,
      notYet,
      waitsForBoard: true,
      ...change,
    }
    const props = { loaded, isOver, begin: () => null, closeBoard: () => null }
    return renderToStaticMarkup(createElement(loaded.notes ? OpenBoardNotice : NotesNotStarted, props as never))
  }

  it.each([
    ['without notes', null],
    ['above a draft', draft],
  ])('has a form that closes it %s', (_where, notes) => {
    const [firstForm] = shown({ notes, mayCloseBoard: true }).match(/<form.*?<\/form>/s) ?? []

    expect(firstForm).toMatch(/<button type="submit"[^>]*>Close the board/)
    expect(firstForm).not.toContain('<textarea')
  })

  it('asks before it closes the board of an event that is not over', () => {
    expect(shown({ mayCloseBoard: true }, false)).toContain('Close the board?')
    expect(shown({ mayCloseBoard: true })).not.toContain('Close the board?')
  })

  it.each([
    ['without notes', null],
    ['above a draft', draft],
  ])('doesn’t ask a note-taker to close it %s', (_where, notes) => {
    const page = shown({ notes, mayCloseBoard: false })

    expect(page).toContain('Once it closes')
    expect(page).not.toMatch(/Close (it|the board)/)
  })
})
