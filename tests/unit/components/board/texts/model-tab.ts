import { act, createElement } from 'react'
import { createRoot, type Root } from 'react-dom/client'
import { vi } from 'vitest'
import { Board } from '#components/board/board.tsx'
import { event } from '#tests/unit/components/board/support/board-event'
import { aStorage } from '#tests/unit/components/board/support/tab-storage'
import { type ModelSite, topicTitles } from './model-site.ts'

export type FieldKind = 'topic' | 'note' | 'answer' | 'takeaway' | 'topic edit' | 'note edit' | 'takeaway edit'

/** Lets the page, its timers and its requests go on for a while. */
export async function pass(ms: number, work: () => void = () => undefined): Promise<void> {
  await act(async () => work())
  await act(() => vi.dynamicImportSettled())
  await act(() => vi.advanceTimersByTimeAsync(ms))
}

/** A tab with the real board, and what a person can see and do in it. */
export class ModelTab {
  readonly #site: ModelSite
  readonly #element = document.createElement('div')
  readonly #storage = aStorage()
  #root: Root | null = null

  constructor(site: ModelSite) {
    this.#site = site
  }

  /** Also reloads. */
  async load(): Promise<void> {
    await this.close()
    vi.stubGlobal('sessionStorage', this.#storage)
    this.#root = createRoot(document.body.appendChild(this.#element))

    const board = createElement(Board, { first: this.#site.page(), event, serve: this.#site.serve })
    await pass(200, () => this.#root?.render(board))
  }

  async close(): Promise<void> {
    await act(async () => this.#root?.unmount())
    this.#root = null
    this.#element.remove()
  }

  async bringToFront(): Promise<void> {
    vi.stubGlobal('sessionStorage', this.#storage)
    await pass(50, () => document.dispatchEvent(new Event('visibilitychange')))
  }

  /** The fields within reach: a dialog covers the page. */
  fields(): HTMLTextAreaElement[] {
    return [...this.#front().querySelectorAll('textarea')].filter(({ readOnly }) => !readOnly)
  }

  buttons(name: RegExp): HTMLButtonElement[] {
    const all = [...this.#front().querySelectorAll('button')]
    return all.filter((button) => name.test(button.getAttribute('aria-label') ?? button.textContent))
  }

  /** The folded notes on the topics' cards. */
  folds(): HTMLDetailsElement[] {
    const all = [...this.#front().querySelectorAll<HTMLDetailsElement>('details.fold')]
    return all.filter((fold) => /^(Add a note|Notes)/.test(fold.textContent))
  }

  dialog(): HTMLDialogElement | null {
    return this.#element.querySelector('dialog[open]')
  }

  /** What was typed into the fields. The two forms for a new topic show one text. */
  inFields(): string[] {
    const typed = [...this.#element.querySelectorAll('textarea')].filter(isTyped)
    return [...new Set(typed.map(({ value }) => value))]
  }

  notSaved(): string[] {
    const list = this.#element.querySelector('#not-saved')?.closest('section')
    return [...(list?.querySelectorAll('blockquote') ?? [])].map(({ textContent }) => textContent)
  }

  #front(): Element {
    return this.dialog() ?? this.#element
  }
}

export const isTyped = ({ value, defaultValue }: HTMLTextAreaElement): boolean => value !== defaultValue

/** What the page says that a field is for. */
export function purposeOf(field: HTMLTextAreaElement): { kind: FieldKind; topicId?: string } {
  if (field.closest('.dialog-edit, .dialog-edit-title')) return { kind: 'topic edit' }
  if (field.closest('.dialog-edit-note')) return { kind: 'note edit' }
  if (field.closest('.dialog-edit-takeaway')) return { kind: 'takeaway edit' }
  if (field.closest('.topic-form')) return { kind: 'topic' }

  const title = field.closest('.takeaway-note')?.querySelector('.takeaway-note-title')?.textContent
  if (title === 'The whole hour') return { kind: 'takeaway' }

  const name = title ?? field.getAttribute('aria-label') ?? ''
  const topicId = Object.keys(topicTitles).find((id) => name.includes(topicTitles[id] ?? ''))
  return { kind: title ? 'answer' : 'note', ...(topicId && { topicId }) }
}
