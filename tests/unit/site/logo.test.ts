import { describe, expect, it } from 'vitest'
import { checkPicture, maxPictureBytes, pictureTypeOf } from '#domains/site/pictures/rules'

const bytes = (...values: (number | string)[]) =>
  Uint8Array.from(values.flatMap((value) => (typeof value === 'string' ? [...Buffer.from(value)] : [value])))

describe('the logo', () => {
  it('is recognized by its first bytes', () => {
    expect(pictureTypeOf(bytes(0x89, 'PNG\r\n', 0x1a, '\n'))).toBe('image/png')
    expect(pictureTypeOf(bytes(0xff, 0xd8, 0xff, 0xe0))).toBe('image/jpeg')
    expect(pictureTypeOf(bytes('RIFF', 1, 2, 3, 4, 'WEBPVP8 '))).toBe('image/webp')
  })

  it.each([
    ['an SVG', bytes('<svg xmlns="http://www.w3.org/2000/svg"/>')],
    ['a page', bytes('<!doctype html>')],
    ['a sound', bytes('RIFF', 1, 2, 3, 4, 'WAVEfmt ')],
    ['a WebP without its RIFF', bytes('NOPE', 1, 2, 3, 4, 'WEBPVP8 ')],
    ['the beginning of a sign', bytes(0x89, 'PNG')],
  ])('is not %s', (_what, data) => {
    expect(checkPicture(data, 'logo')).toMatchObject({
      ok: false,
      failure: { code: 'not-a-logo', fields: { logo: [/PNG/] } },
    })
  })

  it('may have up to 256 KB', () => {
    const heavy = new Uint8Array(maxPictureBytes + 1)
    heavy.set(bytes(0xff, 0xd8, 0xff))
    expect(checkPicture(heavy, 'logo')).toMatchObject({ failure: { kind: 'too-large', code: 'logo-too-large' } })
    expect(checkPicture(heavy.subarray(0, maxPictureBytes), 'logo')).toEqual({ ok: true, value: 'image/jpeg' })
    expect(checkPicture(new Uint8Array(), 'logo')).toMatchObject({ failure: { code: 'no-logo' } })
  })
})
