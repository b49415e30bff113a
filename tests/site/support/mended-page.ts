import type { HTMLSelectElement } from 'happy-dom'
import { aPlainPage as anUnmendedPage, type PlainPage } from './plain-page.ts'

export type { PlainPage }

/** A plain page that corrects two faults of happy-dom whenever it has loaded. */
export async function aPlainPage(...given: Parameters<typeof anUnmendedPage>): Promise<PlainPage> {
  const page = await anUnmendedPage(...given)
  const [goto, press] = [page.goto.bind(page), page.press.bind(page)]

  page.goto = (url) => goto(url).then(() => mend(page))
  page.press = (name, within) => press(name, within).then(() => mend(page))
  return page
}

function mend(page: PlainPage): void {
  const body = page.find('body')

  // It selects the second option when the HTML selects a later one.
  for (const option of body.querySelectorAll('option[selected]')) {
    const select = option.closest('select') as HTMLSelectElement | null
    if (select) select.selectedIndex = [...select.options].findIndex((one) => one.isSameNode(option))
  }

  // It gives a button to the form around it, even if the button names another.
  for (const button of body.querySelectorAll('form button[form]'))
    Object.defineProperty(button, 'form', {
      value: body.ownerDocument.getElementById(button.getAttribute('form') ?? ''),
    })
}
