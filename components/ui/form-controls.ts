// How all ways of keeping typed text find a form's controls, and fill them in again.

export type FormControl = HTMLInputElement | HTMLTextAreaElement | HTMLSelectElement

export function formControlsOf(form: HTMLFormElement): FormControl[] {
  return [...form.elements].filter(isFormControl)
}

export function isFormControl(target: EventTarget | null): target is FormControl {
  return target instanceof Element && target.matches('input, textarea, select')
}

/** Whether a control holds what someone typed or chose. Passwords and files don't count, since they are never kept. */
export const holdsUserInput = ({ type }: FormControl): boolean =>
  !/^(?:password|file|hidden|submit|button|image|reset)$/.test(type)

/** Whether a form has `UnsavedDraft`. The other ways of keeping text then leave it alone. */
export const keepsOwnDraft = (form: HTMLFormElement): boolean => form.querySelector('[data-keeps-draft]') !== null

export const isCheckable = (control: FormControl): control is HTMLInputElement =>
  /^(?:checkbox|radio)$/.test(control.type)

export const valueOfControl = (control: FormControl): string =>
  isCheckable(control) ? String(control.checked) : control.value

/** Sets a form control's value and fires the events that user input would, so that React notices the change. */
export function setControlValue(control: FormControl, value: string): void {
  if (isCheckable(control)) {
    if (String(control.checked) !== value) control.click()
  } else if (control.value !== value) {
    Object.getOwnPropertyDescriptor(Object.getPrototypeOf(control), 'value')?.set?.call(control, value)
    for (const type of ['input', 'change']) control.dispatchEvent(new Event(type, { bubbles: true }))
  }
}
