import { refresh } from 'next/cache'
import type { TextFormState } from '#components/editor/editor-form-state.ts'
import { parseOverlaps, serializeOverlaps } from '#components/editor/form-overlaps.ts'
import { type Conflict, parseInitialFormValues } from '#components/ui/form/edit-conflict.ts'
import type { FormValues } from '#components/ui/form/form-state.ts'
import {
  clearAutosaves,
  findArrivedSave,
  getTextVersion,
  keepTypedAsVersion,
  mergeTypedWithSavedText,
  previewText,
  restoreVersion,
} from '#domains/notes/editing/autosave-and-history'
import { autosaveBody, autosaveIds, markdownBody, saveIds, type TextRef } from '#domains/notes/editing/rules'
import { mergeListFields, withMyLines } from '#domains/site/rules-merge-texts'
import { compareTexts } from '#domains/site/rules-text-versions'
import { currentActor } from '#lib/http/current-request'
import { parse } from '#lib/http/handler/parse-with-schema'
import { redirectWithConfirmation } from '#lib/http/redirect-with-confirmation'
import { runAction } from '#lib/http/run-server-action'
import { isId } from '#lib/ids'
import { type Failure, ok, type Result } from '#lib/result'

// Helpers shared by the server actions that edit notes and library pages.

async function discardAutosave(text: TextRef, values: FormValues): Promise<Result<null>> {
  const own = parse(autosaveIds, values)
  return own.ok ? clearAutosaves(await currentActor(), text, own.value) : own
}

/** @param saveId - tells the editor which of its values it need no longer keep on the device */
export function redirectAndResetForms(path: string, done: string, saveId = ''): never {
  // Its refresh keeps Back from showing the unsaved text again. `at` makes the URL new, so that the page resets the form.
  redirectWithConfirmation(path, `${done}&at=${isId(saveId) ? saveId : Date.now()}`)
}

/** If an earlier save of this form arrived but its answer was lost, the form's values build on that save. */
export async function basedOnArrivedSave(text: TextRef, values: FormValues): Promise<FormValues> {
  const ids = parse(saveIds, values)
  const arrived = ids.ok ? await findArrivedSave(await currentActor(), text, ids.value) : null
  if (!arrived || arrived.revision < Number(values.revision)) return values

  const id = arrived.entryId && { id: arrived.entryId }
  return { ...values, ...id, revision: String(arrived.revision), fieldsRevision: '' }
}

/** The revision that a save expects to replace: the text's, or that of restored fields if they are older. */
export function oldestRevisionOf({ revision = '', fieldsRevision }: FormValues): string {
  return fieldsRevision && Number(fieldsRevision) < Number(revision) ? fieldsRevision : revision
}

/** After a text was saved: discards its autosaved copy, and redirects to `path` with the confirmation `done`. */
export async function redirectAfterTextSave(
  text: TextRef,
  values: FormValues,
  path: string,
  done: string,
): Promise<never> {
  await discardAutosave(text, values)
  redirectAndResetForms(path, done, values.saveId)
}

/** Handles the buttons that save nothing: discard, preview, compare, restore and Use my version. Null for any other button. */
export async function handleEditorButton(
  text: TextRef,
  values: FormValues,
  path: string,
): Promise<TextFormState | null> {
  const { intent, compare, restore } = values
  if (intent === 'discard') {
    const ended = await discardAutosave(text, values)
    return ended.ok ? redirectAndResetForms(path, 'discarded', values.saveId) : { failure: ended.failure, values }
  }
  if (values.useMine) return takeMyVersion(text, values)
  if (intent !== 'preview' && !compare && !restore) return null
  const step = await runAction(async (actor): Promise<Result<Partial<TextFormState>>> => {
    if (restore) {
      const typed = parse(autosaveBody, values)
      const restored = typed.ok ? await restoreVersion(actor, text, restore, typed.value) : typed
      if (!restored.ok) return restored
      refresh()
      return ok({ values: { ...values, markdown: restored.value, overlaps: '' }, isRestored: true })
    }
    const typed = parse(markdownBody, values)
    if (!typed.ok) return typed
    if (!compare) {
      const rendered = await previewText(actor, text, typed.value.markdown)
      return rendered.ok ? ok({ preview: rendered.value }) : rendered
    }
    const found = await getTextVersion(actor, text, compare)
    if (!found.ok) return found
    const { version, markdown } = found.value
    return ok({ compared: { version, changes: compareTexts(typed.value.markdown, markdown.trim()) } })
  })
  return step.ok ? { failure: null, values, ...step.value } : { failure: step.failure, values }
}

async function takeMyVersion(text: TextRef, values: FormValues): Promise<TextFormState> {
  const used = withMyVersion(values)
  if (!used.usedMineIn) return used

  const typed = parse(autosaveBody, values)
  const kept = typed.ok ? await runAction((actor) => keepTypedAsVersion(actor, text, typed.value)) : typed
  if (!kept.ok) return { failure: kept.failure, values }

  refresh()
  return used
}

/** Puts the editor's own lines in place of the saved ones at one overlap. What was typed elsewhere since the merge stays. */
export function withMyVersion(values: FormValues): TextFormState {
  const [name = '', index] = values.useMine?.split(' ') ?? []
  const all = parseOverlaps(values)
  const merged = all[name]
  const overlap = merged?.overlaps?.[Number(index)]
  if (!merged || !overlap) return { failure: null, values }

  const current = String(values[name] ?? '').replaceAll('\r\n', '\n')
  const used = withMyLines(merged.text, overlap, current)
  const overlaps = serializeOverlaps({
    ...all,
    [name]: { ...merged, overlaps: merged.overlaps.toSpliced(Number(index), 1) },
  })
  return { failure: null, values: { ...values, [name]: used, overlaps }, usedMineIn: name }
}

/**
 * Handles an edit conflict (someone else saved first): merges their changes into the form, ready to be saved again.
 * @param saved - the form's values for the version that is saved now
 * @param conflictOf - merges the fields other than the text
 */
export async function mergeFormAfterEditConflict(
  text: TextRef,
  { failure, values }: { failure: Failure; values: FormValues },
  saved: FormValues,
  conflictOf: (typed: FormValues, saved: FormValues) => Conflict,
): Promise<TextFormState> {
  const typed = parse(autosaveBody, values)
  if (!typed.ok) return { failure, values }

  const actor = await currentActor()
  const merge = await mergeTypedWithSavedText(actor, text, typed.value)
  if (!merge.ok) return { failure, values }

  const { markdown, overlaps, changes } = merge.value
  // The page alone has the lines that stand beside the text, and a reload would lose them.
  if (overlaps.length > 0) await keepTypedAsVersion(actor, text, typed.value)
  // Refresh the status badge and buttons, as whoever saved first may have published or unpublished the text.
  refresh()

  const conflict = conflictOf(values, saved)
  const lists = mergeListFields(parseInitialFormValues(values) ?? {}, saved, values)
  const merged = { ...lists, markdown: { text: markdown, overlaps } }
  const texts = Object.fromEntries(Object.entries(merged).map(([name, one]) => [name, one.text]))
  return {
    failure: { ...failure, fields: conflict.fields },
    values: { ...conflict.values, ...texts, fieldsRevision: '', overlaps: serializeOverlaps(merged) },
    theirChanges: changes,
  }
}

/**
 * Unpublishing raises the text's revision number by one, so this updates the number in the form's values. If someone
 * else also saved in between, the form keeps its old number, so that its next save is detected as an edit conflict.
 */
export function formValuesAfterUnpublishing(values: FormValues, saved: { revision: number } | null): FormValues {
  const revision = Number(values.revision) + 1
  return saved?.revision === revision ? { ...values, revision: String(revision) } : values
}
