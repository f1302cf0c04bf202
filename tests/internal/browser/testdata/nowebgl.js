// A stand-in for WebGL that accepts every call and draws nothing. Without a GPU, Chromium would spend most of a test on
// compiling shaders, filling pixels and copying them to the screen. The program still lays out each frame and sends its
// triangles.
(() => {
  const { FRAMEBUFFER_COMPLETE, NO_ERROR } = WebGL2RenderingContext;
  const maxTextureSize = 8192; // the only parameter that the page asks for
  const succeed = () => true;
  const getContext = HTMLCanvasElement.prototype.getContext;

  HTMLCanvasElement.prototype.getContext = function (type, ...options) {
    if (type !== 'webgl2') return getContext.call(this, type, ...options);

    const canvas = this;
    const answers = {
      get drawingBufferWidth() { return canvas.width; },
      get drawingBufferHeight() { return canvas.height; },
      checkFramebufferStatus: () => FRAMEBUFFER_COMPLETE,
      getError: () => NO_ERROR,
      getExtension: () => null,
      getParameter: () => maxTextureSize,
    };
    return new Proxy(answers, { get: (_, name) => answers[name] ?? succeed });
  };
})();
