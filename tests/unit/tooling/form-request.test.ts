import { type HTMLButtonElement, Window } from 'happy-dom'
import { expect, it, onTestFinished } from 'vitest'
import { mendForms, requestOfPress } from '#tests/site/support/form-request'
import { findOne } from '#tests/support/html'

// Tests over HTTP would pass with wrong values, if these differed from what a browser sends.

function pressSave(html: string) {
  const window = new Window({ url: 'https://example.org/page?old=1' })
  onTestFinished(() => window.happyDOM.close())
  const page = new window.DOMParser().parseFromString(html, 'text/html').documentElement
  mendForms(page)

  const { url, form } = requestOfPress(findOne<HTMLButtonElement>(page, 'button', 'Save'))
  return { url, values: form && [...form].map((pair) => pair.join('=')) }
}

it('sends the selected option, checked boxes and the pressed button, but nothing that is disabled', () => {
  const html = `<form method="post" action="/save">
    <select name="size"><option>S</option><option>M</option><option selected>L</option></select>
    <input type="checkbox" name="milk" checked><input type="checkbox" name="sugar">
    <textarea name="wish">Hot\nplease</textarea><fieldset disabled><input name="price" value="0"></fieldset>
    <button name="intent" value="try">Try</button><button name="intent" value="save">Save</button></form>`

  expect(pressSave(html)).toEqual({
    url: 'https://example.org/save',
    values: ['size=L', 'milk=on', 'wish=Hot\r\nplease', 'intent=save'],
  })
})

it('sends the form that a button names, and not the one around it', () => {
  const html = `<form method="post" action="/around"><button form="other">Save</button></form>
    <form id="other"><input name="q" value="a b"></form>`

  expect(pressSave(html)).toEqual({ url: 'https://example.org/page?q=a+b', values: undefined })
})

it('refuses a form that a browser wouldn’t send', () => {
  expect(() => pressSave('<form><input name="name" required><button>Save</button></form>')).toThrow(
    'refuses this field',
  )
})
