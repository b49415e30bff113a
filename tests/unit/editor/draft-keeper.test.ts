import { Window } from 'happy-dom'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { DraftKeeper } from '#components/editor/draft-keeper.ts'
import { serializeInitialFormValues } from '#components/ui/form/edit-conflict.ts'
import { setControlValue } from '#components/ui/form-controls.ts'
import { autosavedEvent } from '#components/ui/form-draft-storage.ts'
import { newId } from '#lib/ids'
import { aStorage } from '#tests/unit/components/board/support/tab-storage'

let tab: Window

beforeEach(() => {
  tab = new Window({ url: 'https://example.org/notes' })
  const { document, location, Element, Event } = tab
  const storages = { localStorage: aStorage(), sessionStorage: aStorage() }
  for (const [name, value] of Object.entries({ window: tab, document, location, Element, Event, ...storages }))
    vi.stubGlobal(name, value)
})

afterEach(async () => {
  vi.unstubAllGlobals()
  await tab.happyDOM.close()
})

type Name = 'markdown' | 'slidesUrl' | 'came'

/** Opens an editor on these saved values, as each load of its page does. */
function openEditor({ markdown = 'Saved', slidesUrl = '', came = '', revision = '0' } = {}) {
  const form = document.createElement('form')
  form.innerHTML = `<textarea id="text" name="markdown">${markdown}</textarea>
    <input id="slides" name="slidesUrl" value="${slidesUrl}"><input id="came" name="came" value="${came}">`
  document.body.replaceChildren(form)

  const opening = { formId: newId(), revision, opened: serializeInitialFormValues({ slidesUrl, came }) }
  const keeper = new DraftKeeper(form, { who: 'ana', name: 'notes' }, opening)
  const isRestored = keeper.start(null)
  const field = (name: Name) => form.querySelector(`[name="${name}"]`) as HTMLInputElement
  const tell = (type: string, more = {}) => form.dispatchEvent(Object.assign(new Event(type), more))

  return {
    keeper,
    isRestored,
    valueOf: (name: Name) => field(name).value,
    type: (name: Name, text: string) => setControlValue(field(name), text),
    autosave: () => tell(autosavedEvent, { detail: field('markdown').value }),
    /** Returns the hidden fields that the keeper sends along. */
    submit() {
      const formData = new FormData()
      tell('submit')
      tell('formdata', { formData })
      return Object.fromEntries(formData) as Record<string, string>
    },
  }
}

const goTo = (query: string) => tab.happyDOM.setURL(`https://example.org/notes?${query}`)

it('keeps text until it is autosaved, so that a Discard in another tab ends it', () => {
  const editor = openEditor()
  editor.type('markdown', 'Half a thought')
  expect(openEditor().valueOf('markdown')).toBe('Half a thought')

  editor.autosave()
  const reloaded = openEditor()
  expect([reloaded.isRestored, reloaded.valueOf('markdown')]).toEqual([false, 'Saved'])
})

it('drops its changes after a Discard that was pressed before the scripts had loaded, but no later ones', () => {
  openEditor().type('slidesUrl', 'https://example.org/slides')

  goTo('done=discarded&at=1')
  const discarded = openEditor()
  expect([discarded.isRestored, discarded.valueOf('slidesUrl')]).toEqual([false, ''])

  discarded.type('slidesUrl', 'https://example.org/later')
  expect(openEditor().valueOf('slidesUrl')).toBe('https://example.org/later')
})

it('drops what a save has sent, once it has succeeded', () => {
  const editor = openEditor()
  editor.type('markdown', 'Dos')
  goTo(`done=saved&at=${editor.submit().saveId}`)
  editor.keeper.stop()

  expect(openEditor({ markdown: 'Changed since', revision: '2' }).isRestored).toBe(false)
})

it('keeps what was typed during a slow save that succeeds, and builds on that save', () => {
  const editor = openEditor()
  editor.type('markdown', 'Dos')
  const { saveId } = editor.submit()
  editor.type('markdown', 'Dos y tres')
  goTo(`done=saved&at=${saveId}`)
  editor.keeper.stop()

  const next = openEditor({ markdown: 'Dos', revision: '1' })
  expect(next.valueOf('markdown')).toBe('Dos y tres')
  expect(next.submit().sentIds).toBe(saveId)
})

it('restores only the changed fields, and sends them with the values and the revision that they started from', () => {
  openEditor().type('came', '14')

  const later = openEditor({ slidesUrl: 'https://example.org/slides', came: '12', revision: '1' })
  expect(later.isRestored).toBe(true)
  expect([later.valueOf('came'), later.valueOf('slidesUrl')]).toEqual(['14', 'https://example.org/slides'])

  const { revision, fieldsRevision, opened = '' } = later.submit()
  expect({ revision, fieldsRevision }).toEqual({ revision: '1', fieldsRevision: '0' })
  expect(JSON.parse(opened)).toEqual({ slidesUrl: 'https://example.org/slides', came: '' })
})
