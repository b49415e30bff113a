import { type APIRequestContext, request } from '@playwright/test'
import { type Element, type HTMLButtonElement, type HTMLInputElement, type HTMLOptionElement, Window } from 'happy-dom'
import { onTestFinished } from 'vitest'
import { findAll, findOne, textNamedBy, textOf, type Words } from '#tests/support/html'
import { signInByApi } from '#tests/support/sites/site'
import { chosenFiles, type FormRequest, mendForms, requestOfPress } from './form-request.ts'
import { siteUrl } from './shared-site.ts'

const fields = 'input:not([type=hidden]), select, textarea'

/** A window that only parses: it runs no script, and loads no file. */
const settings = {
  disableJavaScriptFileLoading: true,
  disableCSSFileLoading: true,
  handleDisabledFileLoadingAsSuccess: true,
  navigation: { disableChildFrameNavigation: true },
}

/** Opens a tab with cookies of its own until the test ends, signed in if a role is given. */
export async function aPlainPage(role?: 'organizer' | 'member', baseURL = siteUrl): Promise<PlainPage> {
  const page = new PlainPage(await request.newContext({ baseURL }))
  onTestFinished(() => page.close())

  if (role) await signInByApi(page.request, role)
  return page
}

/**
 * A browser's tab without JavaScript, over HTTP: it reads pages, follows links and sends forms. Where a method takes `within`,
 * that is a part of the page from `find`. A server error throws, since its page would pass any check that words are absent.
 */
export class PlainPage {
  /** Has the tab's cookies. */
  readonly request: APIRequestContext
  url = ''
  status = 0
  headers: Record<string, string> = {}
  /** All that the server sent for the open page, including the data for its scripts. */
  source = ''
  readonly #window = new Window({ settings })
  #html = this.#window.document.documentElement as Element

  constructor(request: APIRequestContext) {
    this.request = request
  }

  goto(url: string): Promise<void> {
    return this.#load({ url, method: 'GET' })
  }

  reload(): Promise<void> {
    return this.goto(this.url)
  }

  get title(): string {
    return this.#html.ownerDocument.title
  }

  /** The words of the page, or of the one element with this selector. */
  text(selector = 'body', words?: Words): string {
    return textOf(this.find(selector, words))
  }

  /** @throws Error unless exactly one element has this selector, and these words in its name */
  find<Found extends Element>(selector: string, words?: Words, within = this.#html): Found {
    return findOne(within, selector, words)
  }

  findAll<Found extends Element>(selector: string, words?: Words, within = this.#html): Found[] {
    return findAll(within, selector, words)
  }

  field(label: Words, within?: Element): HTMLInputElement {
    return this.find(fields, label, within)
  }

  /** A field's hint and error. */
  descriptionOf(label: Words, within?: Element): string {
    return textNamedBy(this.field(label, within), 'aria-describedby')
  }

  fill(label: Words, value: string, within?: Element): void {
    this.field(label, within).value = value
  }

  check(label: Words, isChecked = true, within?: Element): void {
    this.field(label, within).checked = isChecked
  }

  select(label: Words, option: Words, within?: Element): void {
    const select = this.field(label, within)
    select.value = this.find<HTMLOptionElement>('option', option, select).value
  }

  upload(label: Words, ...files: File[]): void {
    chosenFiles.set(this.field(label), files)
  }

  /** Presses a button, which must send a form, and opens the answer. */
  press(name: Words, within?: Element): Promise<void> {
    const buttons = 'button:not([type=button], [popovertarget], [commandfor])'
    return this.#load(requestOfPress(this.find<HTMLButtonElement>(buttons, name, within)))
  }

  /** Presses a button that asks a question in a popover, and answers yes. Returns the question's words. */
  async confirm(name: Words, within?: Element): Promise<string> {
    const opener = this.find('button[aria-haspopup=dialog]', name, within)
    const question = opener.ownerDocument.getElementById(opener.getAttribute('popovertarget') ?? '')
    if (!question) throw new Error(`“${name}” opens no question.`)
    question.setAttribute('open', '')

    await this.press(/./, question)
    return textOf(question)
  }

  follow(name: Words, within?: Element): Promise<void> {
    return this.goto(new URL(this.find('a[href]', name, within).getAttribute('href') ?? '', this.url).href)
  }

  async close(): Promise<void> {
    await Promise.all([this.request.dispose(), this.#window.happyDOM.close()])
  }

  async #load({ url, ...options }: FormRequest): Promise<void> {
    const sender = options.method === 'POST' && { origin: new URL(this.url).origin, referer: this.url }
    const headers = { accept: 'text/html', 'sec-fetch-dest': 'document', 'sec-fetch-mode': 'navigate', ...sender }
    const answer = await this.request.fetch(url, { ...options, headers })

    this.url = answer.url()
    this.status = answer.status()
    this.headers = answer.headers()
    this.source = await answer.text()
    if (this.status >= 500) throw new Error(`${options.method} ${this.url} failed with the status ${this.status}.`)

    this.#window.happyDOM.setURL(this.url)
    this.#html = new this.#window.DOMParser().parseFromString(this.source, 'text/html').documentElement
    mendForms(this.#html)
  }
}
