import { parseInitialFormValues } from '#components/ui/form/edit-conflict.ts'
import type { FormValues } from '#components/ui/form/form-state.ts'
import { setControlValue, valueOfControl } from '#components/ui/form-controls.ts'
import { autosavedEvent, draftKey, readTabDraft, storeTabDraft } from '#components/ui/form-draft-storage.ts'
import { formControlsWithKeysOf, serverRenderedValueOf } from '#components/ui/unsaved-draft.tsx'
import type { TextHistory } from '#domains/site/rules-text-versions'
import { newId } from '#lib/ids'
import {
  type DeviceDraft,
  type DraftPlace,
  parseSentTexts,
  readLatestDeviceDraft,
  storeDeviceDraft,
} from './device-draft.ts'
import { parseOverlaps } from './form-overlaps.ts'

/**
 * The hidden fields that say what a form's values are based on. `fieldsRevision` is set if restored fields are older than
 * the text. `sentIds` has the ids of earlier saves, which may have arrived although no answer did.
 */
export const baseFields = ['revision', 'fieldsRevision', 'opened', 'resumedId', 'sentIds', 'overlaps']

/**
 * Those of a form for a part of a text. `field` names it, and `base` is the part as saved. `sentTexts` has the text of each
 * save since then by its id, as JSON: the server stores only whole texts.
 */
const partFields = ['field', 'base', 'sentTexts']

const maxSentIds = 100
const maxSentTexts = 10

/** Back can show the router's copy of a page from before its autosave. So this has each form's last draft, with its text. */
const draftsOfEarlierPages = new Map<string, DeviceDraft>()

/** Keeps an editor's changes on the device until the server has them, and sends them with what they are based on. */
export class DraftKeeper {
  readonly #form: HTMLFormElement
  readonly #place: DraftPlace
  readonly #formId: string
  readonly #markdownKey: string
  readonly #stop = new AbortController()
  /** The value of each control as the server has it, saved or autosaved. */
  readonly #onServer: FormValues
  #base: FormValues
  /** Names the form's current values when they are sent. Any change makes a new one. */
  #saveId = newId()
  #status: 'editing' | 'sent' | 'changed-since-sent' = 'editing'
  #values: FormValues
  /** The form whose draft was restored here. */
  #restoredFrom: string | undefined

  constructor(form: HTMLFormElement, place: DraftPlace, opening: FormValues, textName = 'markdown') {
    this.#form = form
    this.#place = place
    this.#formId = opening.formId ?? ''
    this.#base = baseOf(opening)
    this.#markdownKey = this.#controls().find(([, { name }]) => name === textName)?.[0] ?? ''
    this.#onServer = { ...this.#read(serverRenderedValueOf), ...this.#savedPart() }
    this.#values = this.#onServer
  }

  /** Restores the latest draft, and watches the form. Returns whether there was anything to restore. */
  start(resumed: TextHistory['resumed']): boolean {
    const draft = draftsOfEarlierPages.get(this.#formId) ?? readLatestDeviceDraft(this.#place)
    const wasTypedIn = Object.keys(changesOf(this.#read(), this.#onServer)).length > 0
    if (noticeNewDiscard() && draft) storeDeviceDraft(this.#place, draft.formId, null)
    else if (draft) this.#restore(draft, resumed)

    this.#values = this.#read()
    const isRestored = this.#restoredFrom !== undefined && this.#draft() !== null
    // An untouched copy gets no entry of its own, which would outlast a save in the tab that it came from.
    if (wasTypedIn || !isRestored) this.#store()

    const [form, stop] = [this.#form, this.#stop]
    for (const type of ['input', 'change']) form.addEventListener(type, () => this.#noteChange(), stop)
    form.addEventListener(autosavedEvent, (event) => this.#noteAutosave((event as CustomEvent<string>).detail), stop)
    form.addEventListener('submit', () => this.#noteSubmit(), stop)
    form.addEventListener('formdata', ({ formData }) => this.#addBase(formData), stop)
    return isRestored
  }

  /** Call once the server's answer is rendered. Returns false if it was set aside for what was typed after sending. */
  takeAnswer(values: FormValues): boolean {
    if (this.#status === 'changed-since-sent') {
      this.#fill(this.#values)
      return false
    }

    // Doesn't wait for React's own reset, since the old text must never get the new revision.
    this.#fill(this.#read(serverRenderedValueOf))
    const { sentIds = '', sentTexts } = this.#base
    this.#base = { ...baseOf(values), sentIds, ...(sentTexts && { sentTexts }) }
    this.#beginEditing(this.#read())
    return true
  }

  /** The text, if the server lacks it or lines stand beside it. Its `formId` is the one that it is stored under. */
  get unsaved(): DeviceDraft | null {
    if (!this.#draft() && !this.#awaitsChoice) return null

    const markdown = this.#values[this.#markdownKey] ?? ''
    return { ...this.#emptyDraft(), markdown, formId: this.#restoredFrom ?? this.#formId }
  }

  get #awaitsChoice(): boolean {
    return Object.keys(parseOverlaps(this.#base)).length > 0
  }

  get hasChangedSinceSent(): boolean {
    return this.#status === 'changed-since-sent'
  }

  /** Forgets the changes to a part of a text. Later ones are based on `opening`. */
  startOver(opening: FormValues): void {
    this.#base = baseOf(opening)
    this.#beginEditing(this.#savedPart())
  }

  #beginEditing(values: FormValues): void {
    Object.assign(this.#onServer, this.#savedPart())
    this.#status = 'editing'
    this.#saveId = newId()
    this.#values = values
    // A part's draft stays as it was sent, so that a reload doesn't lose the lines beside its text.
    if (!this.#base.field || !this.#awaitsChoice) this.#store()
  }

  #savedPart(): FormValues {
    const { field, base = '' } = this.#base
    return field ? { [this.#markdownKey]: base } : {}
  }

  /** Call when the form leaves the page. After a save or Discard, the address names the values that it ended. */
  stop(): void {
    this.#stop.abort()
    noticeNewDiscard()

    if (new URLSearchParams(location.search).get('at') !== this.#saveId) return

    storeDeviceDraft(this.#place, this.#formId, null)
    draftsOfEarlierPages.delete(this.#formId)
  }

  #restore({ formId, markdown, controls, base }: DeviceDraft, resumed: TextHistory['resumed']): void {
    const values = { ...controls, ...(markdown !== undefined && { [this.#markdownKey]: markdown }) }
    const shown = this.#read()
    // What was typed before the scripts arrived stays, and the draft waits for the next visit.
    const isTypedIn = ([key, value]: [string, string]) => shown[key] !== this.#onServer[key] && shown[key] !== value
    if (Object.entries(values).some(isTypedIn)) return

    const isOwnAutosave = resumed !== null && (resumed.formId === formId || resumed.id === base.resumedId)
    const { [this.#markdownKey]: newText, ...changed } = changesOf(values, this.#onServer)
    const names = this.#controls().flatMap(([key, { name }]) => (key in changed ? name : []))
    const openedBefore = Object.entries(parseInitialFormValues(base) ?? {}).filter(([name]) => names.includes(name))

    this.#base = {
      ...this.#base,
      opened: JSON.stringify({ ...parseInitialFormValues(this.#base), ...Object.fromEntries(openedBefore) }),
      ...(names.length > 0 && { fieldsRevision: base.fieldsRevision || base.revision }),
      ...(newText !== undefined && { revision: base.revision, ...partOf(base) }),
      // This form's autosaves replace the one that it resumes, so it must not resume an unrelated one.
      ...(newText !== undefined && !isOwnAutosave && { resumedId: '' }),
      ...((markdown !== undefined || isOwnAutosave) && { sentIds: base.sentIds }),
    }
    this.#restoredFrom = formId
    this.#fill(values)
  }

  #noteChange(): void {
    const values = this.#read()
    if (Object.keys(changesOf(values, this.#values)).length === 0) return

    if (this.#status === 'sent') this.#status = 'changed-since-sent'
    this.#saveId = newId()
    this.#values = values
    this.#store()
  }

  #noteAutosave(markdown: string): void {
    this.#onServer[this.#markdownKey] = markdown
    this.#store()
  }

  #noteSubmit(): void {
    const sentIds = new Set(this.#base.sentIds?.split(' ')).add(this.#saveId)
    this.#base.sentIds = [...sentIds].slice(-maxSentIds).join(' ').trim()
    this.#status = 'sent'
    this.#values = this.#read()
    if (this.#base.field) this.#base.sentTexts = this.#sentTextsWith(this.#values[this.#markdownKey])
    // A save deletes the autosave, so if its answer is lost, the draft needs the text.
    if (this.#draft()) delete this.#onServer[this.#markdownKey]
    this.#store()
  }

  #addBase(data: FormData): void {
    // Leaves out the id of these values, so that a second press looks like the first and is ignored.
    const sentIds = this.#base.sentIds?.replace(this.#saveId, '').trim() ?? ''
    for (const [name, value] of Object.entries({ ...this.#base, sentIds, saveId: this.#saveId })) data.set(name, value)
    if (this.#base.field) data.set('sentTexts', this.#sentTextsWith(undefined))
  }

  #sentTextsWith(text: string | undefined): string {
    const sent = Object.entries({ ...parseSentTexts(this.#base), [this.#saveId]: text })
    return JSON.stringify(Object.fromEntries(sent.slice(-maxSentTexts)))
  }

  #draft(): DeviceDraft | null {
    const { [this.#markdownKey]: markdown, ...controls } = changesOf(this.#values, this.#onServer)
    if (markdown === undefined && Object.keys(controls).length === 0) return null

    return { ...this.#emptyDraft(), controls, ...(markdown !== undefined && { markdown }) }
  }

  #emptyDraft(): DeviceDraft {
    return { formId: this.#formId, at: Date.now(), controls: {}, base: { ...this.#base, overlaps: '' } }
  }

  #store(): void {
    if (this.#restoredFrom) storeDeviceDraft(this.#place, this.#restoredFrom, null)
    this.#restoredFrom = undefined

    const draft = this.#draft()
    storeDeviceDraft(this.#place, this.#formId, draft)
    draftsOfEarlierPages.set(this.#formId, {
      ...(draft ?? this.#emptyDraft()),
      markdown: this.#values[this.#markdownKey] ?? '',
    })
  }

  #controls() {
    return formControlsWithKeysOf(this.#form).filter(([, { type }]) => type !== 'hidden')
  }

  #read(read = valueOfControl): FormValues {
    return Object.fromEntries(this.#controls().map(([key, control]) => [key, read(control)]))
  }

  #fill(values: FormValues): void {
    for (const [key, control] of this.#controls()) if (values[key] !== undefined) setControlValue(control, values[key])
  }
}

const pick = (values: FormValues, names: string[]): FormValues =>
  Object.fromEntries(names.map((name) => [name, values[name] ?? '']))

const partOf = (values: FormValues): FormValues => (values.field ? pick(values, partFields) : {})

const baseOf = (values: FormValues): FormValues => ({ ...pick(values, baseFields), ...partOf(values) })

const changesOf = (values: FormValues, before: FormValues): FormValues =>
  Object.fromEntries(Object.entries(values).filter(([key, value]) => value !== before[key]))

/** Whether the address tells of a Discard that no script has seen. True only once, so that a reload deletes nothing newer. */
function noticeNewDiscard(): boolean {
  const query = new URLSearchParams(location.search)
  const at = query.get('done') === 'discarded' ? query.get('at') : null
  // Not translated: a key.
  const key = draftKey('', 'last discard')
  if (at === null || readTabDraft(key) === at) return false

  storeTabDraft(key, at)
  return true
}
