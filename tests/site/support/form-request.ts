import type { Element, HTMLButtonElement, HTMLFormElement, HTMLInputElement, HTMLSelectElement } from 'happy-dom'

/** A request in the terms of Playwright's `fetch`. */
export type FormRequest = { url: string; method: 'GET' | 'POST'; form?: FormData; multipart?: FormData }

/** The files that were chosen in file fields. */
export const chosenFiles = new WeakMap<HTMLInputElement, File[]>()

/**
 * What a browser sends for a press of this button.
 * @throws Error if a browser would send nothing
 */
export function requestOfPress(button: HTMLButtonElement): FormRequest {
  const { form } = button
  if (!form || button.type !== 'submit' || button.disabled) throw new Error(`This sends no form: ${button.outerHTML}`)

  const fields = fieldsOf(form, button)
  const isChecked = !form.hasAttribute('novalidate') && !button.hasAttribute('formnovalidate')
  const invalid = fields.find((field) => isChecked && !chosenFiles.has(field) && !field.checkValidity())
  if (invalid) throw new Error(`A browser refuses this field: ${invalid.outerHTML}`)

  const setting = (name: string) => button.getAttribute(`form${name}`) ?? form.getAttribute(name) ?? ''
  const url = new URL(setting('action'), form.ownerDocument.URL)
  const values = valuesOf(fields)

  if (setting('method').toLowerCase() !== 'post') {
    url.search = String(new URLSearchParams([...values] as string[][]))
    return { url: url.href, method: 'GET' }
  }
  return {
    url: url.href,
    method: 'POST',
    [setting('enctype') === 'multipart/form-data' ? 'multipart' : 'form']: values,
  }
}

/** The fields that a form sends, in their order. Of its buttons, that is only the pressed one. */
function fieldsOf(form: HTMLFormElement, pressed: HTMLButtonElement): HTMLInputElement[] {
  const all = [
    ...form.ownerDocument.querySelectorAll(':is(input, select, textarea, button)[name]'),
  ] as HTMLInputElement[]

  return all
    .filter((field) => field.form === form && !field.closest('[disabled]'))
    .filter((field) => !['submit', 'button'].includes(field.type) || field.isSameNode(pressed))
}

function valuesOf(fields: HTMLInputElement[]): FormData {
  const values = new FormData()

  for (const field of fields) {
    if (field.type === 'file') for (const file of chosenFiles.get(field) ?? [noFile()]) values.append(field.name, file)
    else if (field.checked || !['checkbox', 'radio'].includes(field.type))
      values.append(field.name, field.value.replace(/\r?\n/g, '\r\n'))
  }
  return values
}

const noFile = () => new File([], '', { type: 'application/octet-stream' })

/** Corrects two faults of happy-dom, with which a form would send wrong values. */
export function mendForms(html: Element): void {
  // It selects the second option when the HTML selects a later one.
  for (const option of html.querySelectorAll('option[selected]')) {
    const select = option.closest('select') as HTMLSelectElement | null
    if (select) select.selectedIndex = [...select.options].findIndex((one) => one.isSameNode(option))
  }

  // It gives a button or field to the form around it, even if that names another.
  for (const control of html.querySelectorAll('form [form]')) {
    const form = html.ownerDocument.getElementById(control.getAttribute('form') ?? '')
    Object.defineProperty(control, 'form', { value: form })
  }
}
